package io.raftwood.raft.jraft.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class ReadIndexProcessorTest {
  @Test
  void aQuestionThatFindsAllThreadsBusyIsRefusedAsBusy() {
    ReadIndexProcessor processor =
        new ReadIndexProcessor(task -> {
          throw new RejectedExecutionException();
        });
    List<RaftError> replies = new ArrayList<>();

    processor.processRequest0(
        new NodeImpl(),
        ReadIndexRequest.getDefaultInstance(),
        new RpcRequestClosure(null) {
          @Override
          public void run(Status status) {
            replies.add(status.getRaftError());
          }
        });

    assertThat(replies).containsExactly(RaftError.EBUSY);
  }
}
